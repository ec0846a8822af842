import type { LabPromise } from '../lab/format/model';
import { LabError } from '../lab/format/problem';
import { promise as labPromiseSchema } from '../lab/format/promise-schema';
import { readLab } from '../lab/format/read-lab';
import { probesOfLine } from '../lab/format/reading/command-line';
import type { World } from '../world/world';
import type { ClusterPromise } from './api';
import { checkFields } from './arguments';
import { ClusterError } from './cluster-error';
import { machineNamed } from './machines';

/** These mean nothing without a lab's goals, points and customers. */
const LAB_FIELDS = ['id', 'title', 'weight', 'keepsGoals', 'keepsOrders', 'chapter'];
const FIELDS = Object.keys(labPromiseSchema.shape).filter((field) => !LAB_FIELDS.includes(field));

const LAB_MACHINES_MAX = 32;

/** Throws ClusterError. */
export function readPromise(promise: ClusterPromise, world: World): LabPromise {
  checkFields('field', promise, FIELDS);
  for (const name of [promise.on ?? [], promise.staysUp ?? []].flat()) machineNamed(world, name);

  const issue = labPromiseSchema.safeParse(promise).error?.issues[0];
  if (issue) throw new ClusterError('invalid-input', `promise.${issue.path.join('.')}: ${issue.message}`);

  const machines = Object.keys(world.machines);
  const probes = [promise.succeeds ?? []].flat().flatMap((line) => probesOfLine(line, new Set(machines)) ?? []);
  // A reference such as `runs(web)` is resolved in each trial.
  for (const { machine } of probes) if (!machine.includes('(')) machineNamed(world, machine);

  return compile(promise, machines);
}

/** Reads it as the only promise of a lab, so that it means exactly what it does in lab.yaml. */
function compile(promise: ClusterPromise, machines: readonly string[]): LabPromise {
  const file = {
    id: 'promise',
    title: 'Promise',
    // The judge demands all that was served at a lab's start, which here is nothing.
    world: 'empty',
    machines: machines.slice(0, LAB_MACHINES_MAX),
    goals: [{ id: 'none', text: 'None', checks: [{ holds: 'true', otherwise: 'None' }] }],
    promises: [promise],
  };

  try {
    const lab = readLab(null, { 'lab.yaml': JSON.stringify(file), 'en.md': 'Promise', 'solution.sh': 'host# true\n' });
    return lab.exam[0]?.promise as LabPromise;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;

    const lines = error.problems.map(({ message, cure }) => `promise: ${message.en} → ${cure.en}`);
    throw new ClusterError('invalid-input', lines.join('\n'));
  }
}
