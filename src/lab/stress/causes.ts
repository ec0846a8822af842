import type { Cause, Symptom } from './finding';
import type { Run } from './judge';

export async function causesOf(_symptom: Symptom, _run: Run): Promise<Cause[]> {
  return [];
}
