import { Agent, request } from 'node:http';
import { type ClassClient, classClient } from '../../src/classroom/live/client';
import { ClassError } from '../../src/classroom/live/protocol';

/**
 * A student's client, with connections of its own, that makes its frequent requests without `fetch`. One process plays every
 * student, and with `fetch` it fell far behind their pace of typing.
 */
export function lightClient(page: string, code: string): ClassClient {
  const { hostname, port, origin } = new URL(page);
  const options = {
    hostname,
    port,
    agent: new Agent({ keepAlive: true }),
    headers: { origin, authorization: `Bearer ${code}` },
  };

  const call = <Answer>(method: string, route: string, body: unknown) =>
    new Promise<Answer>((resolve, reject) => {
      const fail = () => reject(new ClassError('unreachable'));
      const sending = request({ ...options, method, path: `/api/student/${route}` }, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk) => chunks.push(chunk)).on('error', fail);
        response.on('end', () =>
          response.statusCode === 200 ? resolve(JSON.parse(String(Buffer.concat(chunks)))) : fail(),
        );
      });
      sending.on('error', fail).end(JSON.stringify(body));
    });

  return {
    ...classClient(page, code),
    report: (status) => call('PUT', 'status', status),
    sendInput: (sitting, input) => call('POST', `sittings/${sitting}/input`, input),
  };
}
