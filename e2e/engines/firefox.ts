import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { type Driver, webDriver } from './driver';
import { controlPort, launch, temporaryHome } from './process';

/** Starts Firefox and drives it through Marionette, its built-in WebDriver server. */
export async function launchFirefox(executable: string): Promise<Driver> {
  const [port, home] = await Promise.all([controlPort(), temporaryHome()]);
  await writeFile(join(home, 'user.js'), `user_pref("marionette.port", ${port});\n`);
  return launch([executable, '--headless', '--marionette', '--no-remote', '--profile', home], home, async (stop) => {
    const socket = connect(port, '127.0.0.1');
    // The server speaks first.
    await once(socket, 'data');
    const send = marionette(socket);
    await send('NewSession', {});
    return webDriver(send, () => {
      socket.destroy();
      return stop();
    });
  });
}

type Reply = [type: 1, id: number, error: { message: string } | null, result: { value?: unknown } | null];

/** Each packet is its length in bytes, a colon and a JSON array. */
export function marionette(socket: Socket) {
  const waiting = new Map<number, (reply: Reply) => void>();
  let received = Buffer.alloc(0);
  socket.on('data', (data: Buffer) => {
    received = Buffer.concat([received, data]);
    for (let colon = received.indexOf(':'); colon >= 0; colon = received.indexOf(':')) {
      const end = colon + 1 + Number(received.subarray(0, colon));
      if (received.length < end) return;
      const reply = JSON.parse(received.subarray(colon + 1, end).toString()) as Reply;
      received = received.subarray(end);
      waiting.get(reply[1])?.(reply);
    }
  });
  return async (command: string, parameters: object) => {
    const id = waiting.size;
    const packet = JSON.stringify([0, id, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(packet)}:${packet}`);
    const [, , error, result] = await new Promise<Reply>((resolve) => waiting.set(id, resolve));
    if (error) throw new Error(`${command}: ${error.message}`);
    return result && 'value' in result ? result.value : result;
  };
}
