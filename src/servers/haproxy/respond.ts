import { inPrefix, parseCidr } from '../../network/addresses';
import type { HttpRequest, HttpResponder, HttpResponse } from '../../network/http';
import { forward, inOrder } from '../frontend/proxy';
import { accepts, receiver, remember } from '../frontend/server';
import { findBackend, type HaproxyConfig, type ProxySection } from './config';
import { applyHeaderRules } from './headers';

const page = (status: number, reason: string, text: string, headers = {}): HttpResponse => ({
  status,
  reason,
  headers: { 'cache-control': 'no-cache', 'content-type': 'text/html', ...headers },
  body: `<html><body><h1>${status} ${reason}</h1>\n${text}\n</body></html>\n`,
});

export const respond: HttpResponder = (world, name, request) => {
  const found = receiver<HaproxyConfig>(world, name, request);
  const frontend = found?.config.proxies.find(({ binds }) => binds.some((bind) => accepts(bind, request)));
  if (!found || !frontend) return null;
  const { machine, pid, config } = found;
  const chosen = frontend.routes.find(({ conditions }) =>
    conditions.every((condition) => holds(frontend, condition, request)),
  );
  const backend = findBackend(config, chosen?.backend ?? frontend.defaultBackend ?? frontend.name);
  const isHttp = frontend.mode === 'http';
  const withStats = [frontend, backend].find((proxy) => proxy?.statsUri && request.path.startsWith(proxy.statsUri));
  if (withStats && isHttp) return statistics(config, withStats, request);
  if (backend) {
    const turn = backend.balance === 'source' ? request : backend.balance === 'first' ? 0 : backend.turn++;
    remember(machine, pid, config);
    const servers = inOrder(
      backend.servers.filter(({ isUp }) => isUp),
      turn,
    );
    const proxies = isHttp ? [frontend, backend] : [];
    const headers = {
      ...applyHeaderRules(request.headers, 'http-request', proxies),
      ...(isHttp && (frontend.forwardFor || backend.forwardFor) && { 'X-Forwarded-For': request.client }),
    };
    for (const { address, port } of servers.slice(0, backend.redispatch ? 2 : 1)) {
      const response = forward(world, name, { address, port: port || request.port }, { ...request, headers });
      if (response)
        return { ...response, headers: applyHeaderRules(response.headers, 'http-response', proxies.toReversed()) };
    }
  }
  return isHttp ? page(503, 'Service Unavailable', 'No server is available to handle this request.') : null;
};

function holds({ acls }: ProxySection, condition: string, request: HttpRequest): boolean {
  const passes = (test: string, value: string) => {
    const range = test === 'src' && parseCidr(value);
    if (range) return inPrefix(request.client, range.address, range.prefix);
    const text = test.startsWith('path')
      ? request.path.replace(/\?.*/, '')
      : test.endsWith('(host)')
        ? request.host
        : '';
    return test.includes('_beg')
      ? text.startsWith(value)
      : test.includes('_end')
        ? text.endsWith(value)
        : text === value;
  };
  const named = acls.filter(({ name }) => name === condition.replace(/^!/, ''));
  return named.some(({ test, values }) => values.some((value) => passes(test, value))) !== condition.startsWith('!');
}

function statistics({ proxies }: HaproxyConfig, { statsLogin }: ProxySection, { headers }: HttpRequest): HttpResponse {
  if (statsLogin !== null && headers.Authorization !== `Basic ${new TextEncoder().encode(statsLogin).toBase64()}`)
    return page(401, 'Unauthorized', 'You need a valid user and password to access this content.', {
      'www-authenticate': 'Basic realm="HAProxy Statistics"',
    });
  const cell = (text: string) => `<td>${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</td>`;
  const rows = proxies.flatMap((proxy) =>
    proxy.servers.map(
      ({ name, isUp, check }) =>
        `<tr>${[proxy.name, name, !isUp ? 'DOWN' : check ? 'UP' : 'no check'].map(cell).join('')}</tr>\n`,
    ),
  );
  const body = `<html><body><h1>Statistics Report for HAProxy</h1>\n<table>\n${rows.join('')}</table>\n<p>Counters are not simulated.</p></body></html>\n`;
  return { ...page(200, 'OK', ''), body };
}
