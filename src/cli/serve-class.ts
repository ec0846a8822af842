import { once } from 'node:events';
import { getRequestListener } from '@hono/node-server';
import { CLASS_SERVER_META } from '../classroom/live/page-marker';
import { addressesOf } from '../classroom/server/addresses';
import { openClassFile } from '../classroom/server/database';
import { Exams } from '../classroom/server/exams/exams';
import { PaperCache } from '../classroom/server/exams/papers/paper-cache';
import { PaperPool } from '../classroom/server/exams/papers/paper-pool';
import { serverMessages } from '../classroom/server/messages';
import { classRoutes } from '../classroom/server/routes';
import { upgradeClass } from '../classroom/server/schema';
import { ClassStore } from '../classroom/server/store';
import type { Language } from '../text/translated';
import { endFileIn } from './grade/ends-on-disk';
import { defaultJobs } from './grade/graders';
import { startGrading } from './grade/server/supervisor';
import { labCatalogue } from './labs';
import { type Listening, listen, warnOfName } from './page-server';
import { DrawingProcess } from './papers/drawing-process';
import { instructorUrl, namedUrls } from './server-name';

const PLANNING_MS = 1_000;

/** `quorate serve --class FILE`: the page, the routes that collect a class's work, and its grading. */
export async function serveClass(path: string, listening: Listening, language: Language): Promise<number> {
  const words = serverMessages[language];
  const file = openClassFile(path, language);
  // One core stays free for the students' input.
  const drawers = Array.from({ length: Math.max(1, defaultJobs() - 1) }, () => new DrawingProcess());
  try {
    upgradeClass(file);
    const store = new ClassStore(file, (why) => process.stderr.write(`${words.notWritten(path, why)}\n`));
    const labs = labCatalogue();
    const papers = new PaperPool(
      drawers.map(({ draw }) => draw),
      new PaperCache(`${path}-papers`),
    );
    const exams = new Exams(store, labs, papers);

    const { certificate } = listening;
    // Looked up each time, because a laptop may join the classroom's network after the start.
    const links = (): string[] =>
      namedUrls(addressesOf(bound).students, listening).map((page) => `${page}#join=${store.invitation}`);
    const endsFolder = `${path}-steps`;
    const api = getRequestListener(classRoutes(store, links, labs, exams, (key) => endFileIn(endsFolder, key)).fetch);
    const marker = `<meta name="${CLASS_SERVER_META}" content="yes" />`;
    // Files are compressed on demand: a class needs one encoding, and not the studio.
    const { server, bound } = await listen(listening, (url) => (url.startsWith('/api/') ? api : null), marker);
    const { instructor, students, isLoopback } = addressesOf(bound);
    warnOfName([instructor, ...students], listening);

    const lines = [
      words.students,
      ...links().map((link) => `  ${link}`),
      words.instructor,
      `  ${instructorUrl(instructor, listening)}class.html#secret=${store.secret}`,
      '',
      ...(isLoopback ? [words.loopback] : []),
      ...(isLoopback || certificate ? [] : [words.plain]),
      words.kept(path),
    ];
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
      process.once(signal, () => server.close().closeAllConnections());
    process.stdout.write(`${lines.join('\n')}\n`);

    const stopGrading = startGrading(store, endsFolder, () => process.stderr.write(`${words.gradingRestarted}\n`));
    const planning = setInterval(() => {
      exams.drawAhead().catch(({ stack }: Error) => process.stderr.write(`${stack}\n`));
    }, PLANNING_MS);

    await once(server, 'close').finally(() => {
      clearInterval(planning);
      stopGrading();
    });
    return 0;
  } finally {
    for (const drawer of drawers) drawer.close();
    file.close();
  }
}
