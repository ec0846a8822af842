import { expect, test } from 'vitest';
import { produce } from '../kernel/draft';
import type { Machine } from '../world/machine';
import type { ProcessRecord } from '../world/unit';
import { processesOf } from './process-records';

const record = (pid: number) => ({ pid }) as ProcessRecord;

test("the list of a draft's processes follows each change", () => {
  const machine = { processes: { 1: record(1) } } as unknown as Machine;
  produce(machine, (draft) => {
    expect(processesOf(draft)).toEqual([record(1)]);
    draft.processes[700] = record(700);
    expect(processesOf(draft)).toEqual([record(1), record(700)]);
    draft.processes = {};
    expect(processesOf(draft)).toEqual([]);
    draft.processes[2] = record(2);
    expect(processesOf(draft)).toEqual([record(2)]);
  });
});
