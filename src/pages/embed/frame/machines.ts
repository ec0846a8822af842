import { entryOf } from '../../../kernel/records';
import { getMessages } from '../../messages';
import { latestView } from '../../shared/state/session';
import { machineNames } from '../../student/dock/machine-order';
import { options } from './address';
import { frameMessages } from './messages';

/** A prompt may show a machine's name with its domain. */
export function machineNamed(name: string): string | undefined {
  const names = machineNames(latestView());
  return names.includes(name) ? name : names.find((each) => name.startsWith(`${each}.`));
}

/** Chosen once, so that blocks don't move to another machine when this one leaves the cluster. */
let first: string | undefined;

/** The machine that the options name, or else the first cluster node, or else the first that isn't the hypervisor. */
export function firstMachine(): string {
  const { machines } = latestView();
  const names = machineNames({ machines });
  const node = names.find((name) => entryOf(machines, name)?.cluster);
  const guest = names.find((name) => entryOf(machines, name)?.kind !== 'hypervisor');

  first ??= machineNamed(options.get('machine') ?? '') ?? node ?? guest ?? names[0];
  return first ?? '';
}

export const noMachineText = (name: string): string =>
  getMessages(frameMessages).noMachine(name, machineNames(latestView()).join(', '));
