// `node with-page.mjs COMMAND…`: runs a command while the built page is served on loopback, at the address in BASE.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { preview } from 'vite';

const [program, ...args] = process.argv.slice(2);
const server = await preview({ logLevel: 'warn', preview: { host: '127.0.0.1', port: 0 } });
const env = { ...process.env, BASE: `http://127.0.0.1:${server.httpServer.address().port}/` };
const [status] = await once(spawn(program, args, { stdio: 'inherit', env }), 'exit');
await server.close();
process.exitCode = status ?? 1;
