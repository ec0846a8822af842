/** The event that makes the executor collect an operation's result. */
export function readyEvent(machine: string, callId: number) {
  const payload = { machine, callId, timeout: false };
  return { type: 'pacemaker.operation', payload, key: operationKey(machine, callId) } as const;
}

export function operationKey(machine: string, callId: number): string {
  return `pacemaker.operation:${machine}:${callId}`;
}
