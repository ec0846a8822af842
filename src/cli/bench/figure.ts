/** One measured figure; `limit` is what it must not exceed (or fall below, when `atLeast`). */
export interface Figure {
  readonly name: string;
  readonly unit: string;
  readonly value: number;
  readonly limit?: number;
  readonly atLeast?: boolean;
}

/** Measures; `data` is the folder with the recordings, which need not be there. */
export type Bench = (data: string) => Promise<Figure[]>;

export async function processorMs(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
