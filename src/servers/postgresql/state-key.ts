import { keyPart } from '../../kernel/state-key';
import { recordsOf } from '../../machine/process-records';
import type { Machine } from '../../world/machine';

/** PostgreSQL's part of the search's state key. Log positions only count up, so they are left out. */
export const replicationKey = keyPart((processes: Machine['processes']) =>
  recordsOf(processes)
    .flatMap(({ daemon }) => daemon?.replication ?? [])
    .map(({ isStandby, isPaused, receiver, senders, waiting }) => [
      [!!isStandby, !!isPaused, !!receiver, !!waiting?.length],
      senders?.map(({ name, isStreaming }) => [name, isStreaming]),
    ]),
);
