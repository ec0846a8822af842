import type { LabPreview } from '../../../engine/labs/preview';
import type { Section } from '../../shared/markdown/blocks';
import { worldFile } from '../world-file';

type BuiltText = LabPreview<readonly Section[]>['text'];

const TIMEOUT_MS = 10_000;

const requests = new Map<string, Promise<BuiltText>>();

/** The texts that have arrived, for a first render that needn't wait. */
export const builtTexts = new Map<string, BuiltText>();

/** A lab's guided text as the build rendered it. Without it the page renders the Markdown, so a failure needs no report. */
export function fetchBuiltText(lab: string): Promise<BuiltText> {
  const request = requests.get(lab) ?? download(lab).catch(() => undefined);
  requests.set(lab, request);
  return request;
}

/** An imported lab's id has an `@`. */
async function download(lab: string): Promise<BuiltText> {
  const url = worldFile(`preview/${lab}`);
  if (url === undefined || !/^[a-z0-9-]+$/.test(lab)) return undefined;
  const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  const { text }: LabPreview<readonly Section[]> = await response.json();
  builtTexts.set(lab, text);
  return text;
}
