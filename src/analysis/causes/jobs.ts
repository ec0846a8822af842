import type { Cause } from '../diagnosis/cause';
import type { Run } from '../stress/symptoms';

/** The jobs that a scenario ran. Each is switched off to see whether it is to blame. */
export async function jobCauses({ observer, faults }: Run): Promise<Cause[]> {
  const names = faults.flatMap((fault) => (fault.kind === 'rule-time' ? (fault.jobs ?? []) : []));
  if (names.length === 0) return [];
  const { scheduledJobsOn } = await import('../stress/scheduled-jobs');
  const { machines, epoch, now } = observer.baseline.world;
  return Object.values(machines).flatMap((machine) =>
    scheduledJobsOn(machine, epoch + now)
      .filter(({ name }) => names.includes(name))
      .map(({ name, switchOff }) => ({
        kind: 'scheduled-job',
        subject: name,
        machine: machine.name,
        text: {
          ko: `예약 작업(${name})이 클러스터의 상태를 바꿉니다.`,
          en: `The scheduled job ${name} changes the cluster.`,
        },
        commands: [{ machine: machine.name, text: switchOff }],
      })),
  );
}
