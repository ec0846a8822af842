import { onTestFinished } from 'vitest';
import { randomId } from '../../../../src/classroom/live/joining';
import type { ExamAction } from '../../../../src/classroom/sittings/changes';
import { SittingSender } from '../../../../src/classroom/sittings/sender';
import { defined } from '../defined';
import { UnreliableClass } from '../unreliable-class';
import { EXAM, handOutExam, MINUTE, memoryStorage } from './exam-class';

export async function examClass() {
  const network = new UnreliableClass();
  onTestFinished(() => network.close());
  await handOutExam(network.instructor);

  function enrol(name: string) {
    const { id, code } = network.store.join(name);
    const server = network.client(code);
    const computer = () => ({ server, student: id, storage: memoryStorage(), monotonic: () => network.now - 1e12 });
    const sit = (number = 1, options = computer()) => SittingSender.open(options, { lab: EXAM, number });
    return { id, server, computer, sit, exam: async () => defined((await server.exams()).exams[0]) };
  }

  return {
    network,
    enrol,
    change: (action: ExamAction, lab = EXAM) => network.instructor.changeExam({ id: randomId(), lab, action }),
    counted: () => network.store.sittings.ended().map((sitting) => network.store.sittings.work(sitting).entries),
    /** Each call takes a minute. */
    async type(sender: SittingSender, ...entries: string[]) {
      await sender.add(entries);
      network.now += MINUTE;
      await sender.tick();
    },
  };
}
