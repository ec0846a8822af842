/** What a learner types in one visit to their shop. */
import type { ScriptStep } from '../../src/simulation/scripts/script';

type Command = Pick<ScriptStep, 'machine' | 'command'>;

/** The cluster runs on while a learner reads, and a replay has to get through that time too. */
const READING = 'sleep 3000';

/** Looks, slips and small changes. Each change is an undo step, which is stored with the work. */
const everyday = (turn: number) => [
  'pcs status',
  `pcs resource meta web note=${turn}`,
  'journalctl -n 20 --no-pager',
  `curl -s -d item=${2000 + turn}-book http://192.168.90.200/ | tail -n 3`,
  'pcs resource confg',
  `echo 'try ${turn}' >> /root/notes`,
  'systemctl is-active httpd postgresql',
  'pcs resource config web',
];

/** `count` commands: those of a stage of the design, and then everyday ones. */
export function commandsOfVisit(visit: number, stage: readonly Command[], count: number): Command[] {
  const others = Array.from({ length: count }, (_, turn) => everyday(visit * count + turn)).flat();
  const typed = [READING, ...others].map((command) => ({ machine: 'node1', command }));

  return [...stage, ...typed].slice(0, count);
}
