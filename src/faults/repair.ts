import type { Fault } from './fault';

/** Whether a fault only ends an earlier one. */
export function isRepair(fault: Fault): boolean {
  if ('action' in fault) return ['on', 'thaw', 'continue', 'free', 'fast'].includes(fault.action);
  if (fault.kind === 'link') return !(fault.cut || fault.loss || fault.delay || fault.flap);
  if ('plugged' in fault) return fault.plugged;
  if (fault.kind === 'load') return fault.average === 0;
  return fault.kind === 'heal' || (fault.kind === 'fence' && fault.state === 'works');
}
