import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

const AGENTS = 'OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/heartbeat';
const PING = 'OCF_ROOT=/usr/lib/ocf OCF_RESKEY_host_list=node2 /usr/lib/ocf/resource.d/pacemaker/ping';
const SYSINFO = 'OCF_ROOT=/usr/lib/ocf OCF_RESKEY_pidfile=/srv/none/pid /usr/lib/ocf/resource.d/pacemaker/SysInfo';
const WITH_APACHE = 'dnf -qy install httpd; echo "<html></html>" > /var/www/html/index.html';
const WITH_NGINX = 'dnf -qy install nginx; export OCF_RESKEY_httpd=/usr/sbin/nginx';

test.each([
  ['nginx starts beside Apache', 'after-pair', `dnf -qy install httpd nginx; ${AGENTS}/nginx start`],
  [
    'nfsserver stops on Debian',
    'after-debian',
    `apt-get install -y pacemaker nfs-kernel-server; systemctl stop nfs-server nfsdcld; mkdir /srv/info
export OCF_RESKEY_nfs_shared_infodir=/srv/info; ${AGENTS}/nfsserver start && ${AGENTS}/nfsserver stop`,
  ],
  [
    'Route stops without its device',
    'after-pair',
    `OCF_RESKEY_destination=10.0.0.0/24 OCF_RESKEY_device=eth9 ${AGENTS}/Route stop`,
  ],
  [
    'Filesystem mounts on a directory with a mount below it',
    'after-pair',
    `mkdir -p /data/sub; mount -t tmpfs none /data/sub
OCF_RESKEY_device=none OCF_RESKEY_fstype=tmpfs OCF_RESKEY_directory=/data ${AGENTS}/Filesystem start`,
  ],
  ['ethmonitor stops without an interface', 'after-pair', `${AGENTS}/ethmonitor stop`],
  [
    'nginx starts again after its master was killed',
    'after-pair',
    `${WITH_NGINX}; ${AGENTS}/nginx start; kill -9 $(cat /run/nginx.pid); ${AGENTS}/nginx stop; ${AGENTS}/nginx start`,
  ],
  [
    'nginx without its configuration fails on that node alone',
    'after-pair',
    `${WITH_NGINX}; rm /etc/nginx/nginx.conf; ${AGENTS}/nginx start; [ $? = 5 ]`,
  ],
  [
    'a running nginx is found without its configuration',
    'after-pair',
    `${WITH_NGINX}; ${AGENTS}/nginx start; rm /etc/nginx/nginx.conf; ${AGENTS}/nginx monitor`,
  ],
  [
    "nginx starts without its error log's directory",
    'after-pair',
    `${WITH_NGINX}; sed -i 's|^error_log .*|error_log /srv/logs/error.log;|' /etc/nginx/nginx.conf; systemctl start nginx`,
  ],
  [
    'a ping resource outlasts the stop of another',
    'after-pair',
    `OCF_RESOURCE_INSTANCE=a ${PING} start; OCF_RESOURCE_INSTANCE=b ${PING} start
OCF_RESOURCE_INSTANCE=a ${PING} stop; OCF_RESOURCE_INSTANCE=b ${PING} monitor`,
  ],
  [
    "IPsrcaddr's probe passes without a network for the address",
    'after-pair',
    `OCF_RESKEY_ipaddress=10.9.9.9 ${AGENTS}/IPsrcaddr monitor; [ $? = 7 ]`,
  ],
  [
    'nginx with a wrong configuration fails on every node',
    'after-pair',
    `${WITH_NGINX}; echo wrong >> /etc/nginx/nginx.conf; ${AGENTS}/nginx start; [ $? = 6 ]`,
  ],
  [
    'apache starts and passes its monitor without an HTTP client',
    'after-pair',
    `${WITH_APACHE}; rm -f /usr/bin/{curl,wget}; ${AGENTS}/apache start && ${AGENTS}/apache monitor`,
  ],
  [
    "apache's monitor takes a missing configuration for a missing installation",
    'after-pair',
    `${WITH_APACHE}; OCF_RESKEY_configfile=/none OCF_RESKEY_CRM_meta_interval=10000 ${AGENTS}/apache monitor; [ $? = 5 ]`,
  ],
  [
    "apache's start on Debian waits in vain without its log directory",
    'after-debian',
    `apt-get install -y pacemaker apache2; systemctl stop apache2; rm -r /var/log/apache2
${AGENTS}/apache start & sleep 10; kill -0 $!`,
  ],
  [
    "pgsql's start accepts a running server that fails the query",
    'after-pair',
    `dnf -qy install postgresql-server; postgresql-setup --initdb; ${AGENTS}/pgsql start
timeout 10 env OCF_RESKEY_pgdb=none ${AGENTS}/pgsql start`,
  ],
  ["ping's start refuses an empty list", 'after-pair', `${PING.replace('node2', '')} start; [ $? = 6 ]`],
  ['ping needs no program', 'after-pair', `rm /usr/*bin/ping; OCF_RESKEY_failure_score=1 ${PING} start`],
  [
    "IPaddr2's monitor refuses an unknown interface",
    'after-pair',
    `export OCF_RESKEY_ip=192.168.90.50 OCF_RESKEY_nic=eth9 OCF_RESKEY_cidr_netmask=24
OCF_RESKEY_CRM_meta_interval=10000 ${AGENTS}/IPaddr2 monitor; [ $? = 6 ]`,
  ],
  [
    "iSCSITarget's probe refuses a missing iqn",
    'after-pair',
    `dnf -qy install targetcli; ${AGENTS}/iSCSITarget monitor; [ $? = 6 ]`,
  ],
  [
    "nfsnotify's start looks for its program",
    'after-pair',
    `dnf -qy install nfs-utils; rm /usr/sbin/sm-notify; ${AGENTS}/nfsnotify start; [ $? = 5 ]`,
  ],
  ["SysInfo's start fails without its state file", 'after-pair', `${SYSINFO} start; [ $? = 1 ]`],
])('it is not so that %s', { timeout: 120_000 }, async (_, name, command) => {
  const { status } = await new Simulation(await startWorld(name, 1)).command('node1', command);

  expect(status).not.toBe(0);
});

test('SysInfo gives memory in MiB', { timeout: 120_000 }, async () => {
  const world = await startWorld('after-pair', 1);
  const numberIn = async (command: string) => Number((await new Simulation(world).command('node1', command)).stdout);
  const published = `pcs resource create facts ocf:pacemaker:SysInfo clone; sleep 30
crm_attribute -N "$(crm_node -n)" -l reboot -n ram_total -Gq`;

  const mebibytes = (await numberIn("awk '/^MemTotal/ { print $2 }' /proc/meminfo")) / 1024;
  const rounded = await numberIn(published);

  expect(rounded % 50).toBe(0);
  expect(rounded).toBeGreaterThanOrEqual(mebibytes);
  expect(rounded).toBeLessThan(mebibytes + 50);
});
