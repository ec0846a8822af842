import { ConfigSyntaxError, lastValue, parseCorosyncConf, sectionsOf } from '../../../../corosync/config';
import { recover } from '../../../../kernel/expected-errors';
import { readFileIfThere } from '../../../../machine/files';
import { settingsOf } from '../../../../machine/systemd/sysconfig';
import type { HttpRequest, HttpResponse } from '../../../../network/http';
import { listenerAt } from '../../../../network/sockets';
import { field, formOf, type Html, html, pathOf, redirect, reply } from '../../../../servers/html';
import { accountCredentials, findAccount } from '../../../../shell/login';
import type { Process } from '../../../../shell/process';
import { parseXml } from '../../../../xml/parse';
import { RemoteHost } from '../rpc/client';
import { COROSYNC_CONF } from '../rpc/server';
import { commandOf, SECTIONS } from './actions';
import { type Cluster, form, framed, heading, loginForm, nodeList, resourceForms, resourceList, tabs } from './pages';
import { closeSession, openSession, sessionUser } from './session';

/** After a change the cluster is given a moment, so that the page mostly shows what came of it. */
const SETTLE_MS = 500;

type Run = (...argv: string[]) => ReturnType<RemoteHost['capture']>;

/** pcsd's web page. Like the real one it knows nothing itself: it runs crm_mon and pcs for whoever has logged in. */
export async function serve(client: Process, machine: string, request: HttpRequest): Promise<HttpResponse | null> {
  const host = new RemoteHost(request.host, machine, client);
  const listener = () =>
    host.machine?.processes[listenerAt(host.machine, request.address, request.port, 'tcp')?.pid ?? 0];
  if (listener()?.state === 'T') return null;
  const response = await route(host, request);
  return listener() ? response : null;
}

async function route(host: RemoteHost, request: HttpRequest): Promise<HttpResponse> {
  const [top, section = 'nodes', id] = pathOf(request).split('/').filter(Boolean);
  const isDisabled = settingsOf(host.machine, 'pcsd').PCSD_DISABLE_GUI?.toLowerCase() === 'true';
  if (top === undefined && !isDisabled) return redirect('/ui/');
  if (isDisabled || top !== 'ui' || ![...SECTIONS, 'login', 'logout'].includes(section))
    return reply(404, '<h1>Not Found</h1>\n');
  const sent = request.method === 'POST' ? formOf(request) : null;
  if (section === 'login' && sent) {
    const cookie = openSession(host, sent.get('username') ?? '', sent.get('password') ?? '');
    return cookie ? redirect('/ui/', { 'Set-Cookie': cookie }) : reply(401, framed(undefined, loginForm(true)));
  }
  if (section === 'logout') closeSession(host, request);
  if (!SECTIONS.includes(section)) return redirect('/ui/');
  const account = findAccount(host.machine, sessionUser(host, request) ?? '');
  if (!account) return reply(sent ? 401 : 200, framed(undefined, loginForm(false)));
  const credentials = accountCredentials(host.machine, account);
  // Starting and stopping is the daemon's own work. All else is done as the user, so that the CIB's ACLs hold.
  const run: Run = (...argv) => host.capture(argv, {}, argv[1] === 'cluster' ? undefined : credentials);
  const { status, said } = sent ? await act(host, run, commandOf(section, sent)) : { status: 200, said: null };
  const isGone = status === 200 && sent?.get('action') === 'Delete';
  const main = await clusterPage(host, run, section, isGone ? undefined : id);
  return reply(status, framed(credentials.user, html`${said}${main}`, tabs(section)));
}

/** The page says which command a button stands for. */
async function act(host: RemoteHost, run: Run, argv: string[] | null): Promise<{ status: number; said: Html }> {
  if (!argv) return { status: 400, said: html`<pre role="alert">Invalid request</pre>\n` };
  const { status, stdout, stderr } = await run(...argv);
  await host.process.sleep(SETTLE_MS);
  const said = html`<pre role="${status === 0 ? 'status' : 'alert'}"># ${argv.join(' ')}\n${stdout}${stderr}</pre>\n`;
  return { status: status === 0 ? 200 : 400, said };
}

async function clusterPage(host: RemoteHost, run: Run, section: string, id: string | undefined): Promise<Html> {
  const text = host.machine?.power === 'running' ? readFileIfThere(host.machine, COROSYNC_CONF) : undefined;
  if (text === undefined)
    return html`<h1>No cluster</h1>\n<p>This host is in no cluster. Make one with pcs cluster setup.</p>`;
  const conf = recover(ConfigSyntaxError, null, () => parseCorosyncConf(text));
  if (!conf) return html`<h1>Unable to parse corosync.conf</h1>\n<p>To see why, run corosync -t.</p>`;
  const monitor = await run('crm_mon', '--one-shot', '--inactive', '--output-as=xml');
  const cluster: Cluster = {
    name: lastValue(sectionsOf(conf, 'totem')[0], 'cluster_name') ?? '',
    nodes: sectionsOf(sectionsOf(conf, 'nodelist')[0], 'node').flatMap((node) => lastValue(node, 'name') ?? []),
    status: monitor.status === 0 ? parseXml(monitor.stdout) : null,
  };
  const printed = async (...argv: string[]) => {
    const { stdout, stderr } = await run(...argv);
    return html`${heading(cluster)}<pre>${stdout}${stderr}</pre>\n`;
  };
  if (!cluster.status)
    return html`${await printed('crm_mon', '--one-shot')}${section === 'nodes' && nodeList(cluster)}`;
  if (section === 'nodes') return html`${heading(cluster)}${nodeList(cluster)}`;
  if (section === 'constraints')
    return html`${await printed('pcs', 'constraint', '--full')}${form(field('Id', 'name'), 'Delete')}`;
  if (section === 'properties')
    return html`${await printed('pcs', 'property')}${form(field('name=value', 'options'), 'Set')}`;
  if (id === undefined) return html`${heading(cluster)}${resourceList(cluster, section)}`;
  return html`${await printed('pcs', section === 'resources' ? 'resource' : 'stonith', 'config', id)}${resourceForms(cluster, section, id)}`;
}
