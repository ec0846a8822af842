import { downloads } from '../../../engine/downloads/status';

/** Like `setTimeout`, but time spent waiting for a download does not count. Returns a function that cancels it. */
export function setTimeLimit(expire: () => void, ms: number): () => void {
  const deadline = downloads.workingTime() + ms;
  const check = () => {
    const left = deadline - downloads.workingTime();
    if (left > 0) timer = setTimeout(check, Math.max(left, 100));
    else expire();
  };
  let timer = setTimeout(check, ms);
  return () => clearTimeout(timer);
}
