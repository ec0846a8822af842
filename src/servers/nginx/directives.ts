import { namesIn } from '../../kernel/support';
import realNames from './directives.probed.json' with { type: 'json' };

/** Where a directive may stand, and how many values it takes. */
type Syntax = readonly [contexts: string, least: number, most: number];

const ANYWHERE = 'http server location';

const SIMULATED = new Map<string, Syntax>([
  ['pid', ['main', 1, 1]],
  ['events', ['main', 0, 0]],
  ['http', ['main', 0, 0]],
  ['upstream', ['http', 1, 1]],
  ['server', ['http upstream', 0, 9]],
  ['ip_hash', ['upstream', 0, 0]],
  ['listen', ['server', 1, 9]],
  ['server_name', ['server', 1, 99]],
  ['location', ['server', 1, 2]],
  ['root', [ANYWHERE, 1, 1]],
  ['alias', ['location', 1, 1]],
  ['index', [ANYWHERE, 1, 99]],
  ['try_files', ['server location', 2, 99]],
  ['return', ['server location', 1, 2]],
  ['proxy_pass', ['location', 1, 1]],
  ['proxy_set_header', [ANYWHERE, 2, 2]],
  ['add_header', [ANYWHERE, 2, 3]],
  ['stub_status', ['location', 0, 1]],
  ['allow', [ANYWHERE, 1, 1]],
  ['deny', [ANYWHERE, 1, 1]],
]);

/** Tuning that changes nothing that can be seen here. */
const HARMLESS: readonly (readonly [names: string, Syntax])[] = [
  ['user', ['main', 1, 2]],
  ['worker_processes worker_priority worker_rlimit_core worker_rlimit_nofile worker_shutdown_timeout', ['main', 1, 1]],
  ['worker_cpu_affinity', ['main', 1, 99]],
  ['worker_connections worker_aio_requests use multi_accept', ['events', 1, 1]],
  ['error_log', [`main ${ANYWHERE}`, 1, 99]],
  ['log_format', ['http', 2, 99]],
  ['server_names_hash_bucket_size server_names_hash_max_size', ['http', 1, 1]],
  ['client_header_buffer_size client_header_timeout', ['http server', 1, 1]],
  ['least_conn', ['upstream', 0, 0]],
  ['keepalive', ['upstream', 1, 1]],
  ['zone', ['upstream', 1, 2]],
  ['keepalive_requests keepalive_time', [`upstream ${ANYWHERE}`, 1, 1]],
  ['keepalive_timeout', [`upstream ${ANYWHERE}`, 1, 2]],
  ['types', [ANYWHERE, 0, 0]],
  ['keepalive_disable proxy_redirect', [ANYWHERE, 1, 2]],
  ['gzip_buffers proxy_buffers', [ANYWHERE, 2, 2]],
  ['client_body_temp_path', [ANYWHERE, 1, 4]],
  ['access_log gzip_disable gzip_proxied gzip_types', [ANYWHERE, 1, 99]],
  [
    `charset client_body_buffer_size client_body_in_file_only client_body_in_single_buffer client_body_timeout
    client_max_body_size default_type gzip gzip_comp_level gzip_http_version gzip_min_length gzip_static gzip_vary
    log_not_found log_subrequest proxy_buffer_size proxy_buffering proxy_connect_timeout proxy_http_version
    proxy_next_upstream_timeout proxy_read_timeout proxy_send_timeout send_timeout sendfile server_tokens tcp_nodelay
    tcp_nopush types_hash_bucket_size types_hash_max_size`,
    [ANYWHERE, 1, 1],
  ],
];

/** The directives that are checked. Any other real one is reported as not simulated. */
export const DIRECTIVES: ReadonlyMap<string, Syntax> = new Map([
  ...SIMULATED,
  ...HARMLESS.flatMap(([names, syntax]) => namesIn(names).map((name) => [name, syntax] as const)),
]);

/** `stream` and `mail` come with modules. */
export const REAL_DIRECTIVES: ReadonlySet<string> = new Set(namesIn(`${realNames} stream mail`));
