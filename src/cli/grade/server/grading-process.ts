import { wrap } from 'comlink';
import { resultDigest } from '../../../engine/class/digest';
import { labCatalogue } from '../../labs';
import { defaultJobs, type Grader, threadGrader } from '../graders';
import { ClassGrading } from './class-grading';
import { endpointOf } from './endpoint';
import type { Supervisor } from './supervisor';

/** Of each thread's heap. */
const MEMORY_MB = 512;
/** A result is given up after this many processes have died during its replay. */
const DEATHS_MAX = 3;

/** The class server's child process. It ends with the server, however that ends. */
export async function gradeForServer(endsFolder?: string): Promise<number> {
  if (!process.connected) return 0;
  process.on('disconnect', () => process.exit());

  const supervisor: Supervisor = wrap<Supervisor>(endpointOf(process));
  const options = { jobs: defaultJobs(), suspects: await supervisor.suspects() };
  const reported = new Set<string>();
  const makeGrader = () => supervisedGrader(supervisor, threadGrader({ endsFolder }, MEMORY_MB));
  return new ClassGrading(supervisor, labCatalogue(), makeGrader, options).run((error) => {
    const { message, stack } = error as Error;
    // The server itself reports that it can't write.
    if (message !== 'storage' && !reported.has(message)) process.stderr.write(`${stack}\n`);
    reported.add(message);
  });
}

function supervisedGrader(supervisor: Supervisor, thread: Grader): Grader {
  return {
    close: thread.close,
    async grade(task, seconds) {
      const digest = resultDigest(task.text);
      if ((await supervisor.begin(digest)) >= DEATHS_MAX) return { refused: { reason: 'crash', about: '' } };
      return thread.grade(task, seconds).finally(() => supervisor.end(digest));
    },
  };
}
