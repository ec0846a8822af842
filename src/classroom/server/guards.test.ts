import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { getRequestListener } from '@hono/node-server';
import { Hono } from 'hono';
import { expect, onTestFinished, test } from 'vitest';
import { Allowances } from './guards';

test('a body from a socket is read whole, or refused once it passes the limit', async () => {
  const app = new Hono()
    .post('/', async (context) => context.text(String(await new Allowances().body(context, 300_000))))
    .onError((error, context) => context.text(error.message));
  const server = createServer(getRequestListener(app.fetch, { overrideGlobalObjects: false })).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');

  const echo = async (text: string) => {
    // A stream announces no length.
    const request = { method: 'POST', body: new Blob([text]).stream(), duplex: 'half' };
    return (await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, request)).text();
  };
  for (const text of ['', '가'.repeat(100_000)]) expect(await echo(text)).toBe(text);
  expect(await echo('가'.repeat(100_001))).toBe('too-large');
});
