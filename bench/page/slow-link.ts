import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** Pieces are small, so that connections share the link as packets do. */
const PIECE_BYTES = 16_384;

export interface SlowLink {
  readonly url: string;
  /** Bytes that the server has sent so far, headers included. */
  readonly bytes: number;
  close(): void;
}

/**
 * A TCP relay to a server on this machine, whose connections share one limit on the download rate. Unlike the network
 * throttling of a page in the developer tools, it also covers every worker and the service worker.
 */
export async function slowLink(serverUrl: string, bitsPerSecond: number): Promise<SlowLink> {
  const sockets = new Set<Socket>();
  let bytes = 0;
  let freeAt = 0;

  async function forward(from: Socket, to: Socket): Promise<void> {
    for await (const data of from as AsyncIterable<Buffer>) {
      for (let start = 0; start < data.length; start += PIECE_BYTES) {
        const piece = data.subarray(start, start + PIECE_BYTES);
        freeAt = Math.max(freeAt, performance.now()) + (piece.length * 8_000) / bitsPerSecond;
        const wait = freeAt - performance.now();
        if (wait >= 1) await new Promise((resolve) => setTimeout(resolve, wait));
        bytes += piece.length;
        to.write(piece);
      }
    }
    to.end();
  }

  const relay = createServer({ noDelay: true }, (browser) => {
    const server = connect({ host: '127.0.0.1', port: Number(new URL(serverUrl).port), noDelay: true });
    const drop = () => {
      for (const socket of [browser, server]) socket.destroy();
      sockets.delete(browser);
    };
    sockets.add(browser);
    browser.on('error', drop).on('close', drop).pipe(server);
    forward(server, browser).catch(drop);
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(relay.address() as AddressInfo).port}/`,
    get bytes() {
      return bytes;
    },
    close() {
      relay.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
