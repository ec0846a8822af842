import type { LabSummary } from '../../../engine/ports';
import { worldFile } from '../world-file';

/**
 * Puts a start world into the HTTP cache while the student reads, where there is no offline copy to do that. The engine
 * downloads it again if this fails.
 */
export function prefetchWorld(name: string): void {
  const url = worldFile(name);
  if (url === undefined || isSecureContext) return;
  fetch(url, { priority: 'low' })
    .then((response) => response.blob())
    .catch(() => {});
}

export function prefetchLab({ id, world, prepared }: LabSummary): void {
  prefetchWorld(prepared ? `lab/${id}` : world);
  prefetchWorld(`preview/${id}`);
}
