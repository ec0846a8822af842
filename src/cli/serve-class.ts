import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { getRequestListener } from '@hono/node-server';
import { CLASS_SERVER_META } from '../classroom/live/page-marker';
import { addressesOf } from '../classroom/server/addresses';
import { openClassFile } from '../classroom/server/database';
import { serverMessages } from '../classroom/server/messages';
import { classRoutes } from '../classroom/server/routes';
import { upgradeClass } from '../classroom/server/schema';
import { ClassStore } from '../classroom/server/store';
import type { Language } from '../text/translated';
import { startGrading } from './grade/server/supervisor';
import { labCatalogue } from './labs';
import { type Listening, listen } from './page-server';

/** `quorate serve --class FILE`: the page, the routes that collect a class's work, and its grading. */
export async function serveClass(path: string, listening: Listening, language: Language): Promise<number> {
  const words = serverMessages[language];
  const file = await openClassFile(path);
  try {
    upgradeClass(file);
    const store = new ClassStore(file, (why) => process.stderr.write(`${words.notWritten(path, why)}\n`));
    // Looked up each time, because a laptop may join the classroom's network after the start.
    const links = (): string[] => addressesOf(bound).students.map((page) => `${page}#join=${store.invitation}`);
    const api = getRequestListener(classRoutes(store, links, labCatalogue()).fetch);
    const marker = `<meta name="${CLASS_SERVER_META}" content="yes" />`;
    // Files are compressed on demand: a class needs one encoding, and not the studio.
    const { server } = await listen(listening, (url) => (url.startsWith('/api/') ? api : null), marker);
    const bound = server.address() as AddressInfo;
    const { instructor, isLoopback } = addressesOf(bound);
    const lines = [
      words.students,
      ...links().map((link) => `  ${link}`),
      words.instructor,
      `  ${instructor}class.html#secret=${store.secret}`,
      '',
      isLoopback ? words.loopback : words.plain,
      words.kept(path),
    ];
    // Closing the file removes its spare copy and its lock.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
      process.once(signal, () => server.close().closeAllConnections());
    process.stdout.write(`${lines.join('\n')}\n`);

    const stopGrading = startGrading(store, () => process.stderr.write(`${words.gradingRestarted}\n`));
    await once(server, 'close').finally(stopGrading);
    return 0;
  } finally {
    file.close();
  }
}
