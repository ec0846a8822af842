/** Modules that the server's packages bring. */
export const MODULES: ReadonlySet<string> = new Set(
  `access_compat actions alias allowmethods auth_basic auth_digest authn_anon authn_core authn_dbd authn_dbm authn_file
  authn_socache authz_core authz_dbd authz_dbm authz_groupfile authz_host authz_owner authz_user autoindex brotli
  buffer cache cache_disk cache_socache cern_meta cgi cgid charset_lite core data dav dav_fs dav_lock dbd deflate dialup
  dir dumpio echo env expires ext_filter file_cache filter headers heartbeat heartmonitor http http2 include info
  lbmethod_bybusyness lbmethod_byrequests lbmethod_bytraffic lbmethod_heartbeat log_config log_debug log_forensic
  logio lua macro mime mime_magic mpm_event mpm_prefork mpm_worker negotiation proxy proxy_ajp proxy_balancer
  proxy_connect proxy_express proxy_fcgi proxy_fdpass proxy_ftp proxy_http proxy_http2 proxy_scgi proxy_uwsgi
  proxy_wstunnel ratelimit reflector remoteip reqtimeout request rewrite sed setenvif slotmem_plain slotmem_shm so
  socache_dbm socache_memcache socache_redis socache_shmcb speling ssl status substitute suexec systemd unique_id unixd
  userdir usertrack version vhost_alias watchdog`.split(/\s+/),
);
