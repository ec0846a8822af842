/** A tick knows only the command after which its goal failed. The mistake may lie earlier, and one failure has one line. */
import { lossNamedIn } from '../../analysis/orders/named-losses';
import type { Tick } from '../../lab/grading/display';
import type { OrderView } from '../../views/orders/order-view';
import type { LabView } from '../view';

type Lab = Pick<LabView, 'ticks' | 'verdicts' | 'hints'>;

function blamed(tick: Tick, { verdicts, hints }: Lab, orders: readonly OrderView[]): Tick | [] {
  if (tick.kind !== 'undone') return tick;

  const reason = verdicts.find(({ goal }) => goal === tick.goal)?.reason?.en ?? '';
  const { cause } = lossNamedIn(reason, orders)?.loss ?? {};
  if (cause?.kind === 'command.typed' && cause.machine)
    return { ...tick, machine: cause.machine, line: cause.facts.line, losesData: true };
  if (cause) return [];

  const lines = hints.flatMap(({ goal, lines = [] }) => (goal === tick.goal ? lines : []));
  const isNamed = lines.some(({ entered }) => entered.machine === tick.machine && entered.text.trim() === tick.line);
  return lines.length === 0 || isNamed ? tick : [];
}

/** A tick names the line that its lost orders name. It names none once its goal's cause is known to be another line. */
export const withBlamedTicks = <Shown extends Lab>(lab: Shown, orders: readonly OrderView[]): Shown =>
  lab.ticks?.some(({ kind }) => kind === 'undone')
    ? { ...lab, ticks: lab.ticks.flatMap((tick) => blamed(tick, lab, orders)) }
    : lab;
