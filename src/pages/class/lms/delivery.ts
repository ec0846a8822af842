/** What became of a commit. `unknown`: the server answers, but the browser doesn't show the commit's own request. */
export type Delivery = 'confirmed' | 'unknown' | 'failed';

/** Runs `commit`, and finds out whether it arrived. */
export type DeliveryCheck = (commit: () => void) => Promise<Delivery>;

const PROBE_TIMEOUT_MS = 20_000;
/** The browser lists a request a moment after it has ended. */
const LISTING_MS = 300;
const SCRIPTED = ['xmlhttprequest', 'fetch', 'beacon'];

/**
 * SCORM has no receipt: after a network error, Moodle's `LMSCommit` still answers "true". But the window of the API has our
 * origin, so Resource Timing shows how the requests that it began during the commit were answered.
 */
export function deliveryCheckFor(host: typeof window): DeliveryCheck {
  return async (commit) => {
    const entries: PerformanceEntry[] = [];
    const observer = new host.PerformanceObserver((list) => entries.push(...list.getEntries()));
    observer.observe({ type: 'resource' });

    try {
      // Moodle then commits by a beacon, which may still be under way when another of its requests has been answered.
      const isHidden = host.document.hidden;
      const start = host.performance.now();
      commit();
      const end = host.performance.now();
      const isReachable = await probeServer();
      await new Promise((resolve) => setTimeout(resolve, LISTING_MS));

      const requests = ([...entries, ...observer.takeRecords()] as PerformanceResourceTiming[])
        .filter(({ startTime }) => startTime >= start && startTime <= end)
        .filter(hasStatus);
      if (!requests.every(isAccepted)) return 'failed';
      if (requests.length > 0 && !isHidden) return 'confirmed';
      return isReachable ? 'unknown' : 'failed';
    } finally {
      observer.disconnect();
    }
  };
}

/** Another origin's status is hidden, and some browsers give none. */
const hasStatus = ({ name, initiatorType, responseStatus }: PerformanceResourceTiming) =>
  SCRIPTED.includes(initiatorType) && new URL(name).origin === location.origin && responseStatus !== undefined;

/** An expired session is redirected to the login page, which answers 200. */
const isAccepted = ({ responseStatus, redirectEnd }: PerformanceResourceTiming) =>
  responseStatus >= 200 && responseStatus < 300 && redirectEnd === 0;

const probeServer = (): Promise<boolean> =>
  fetch(location.href, { cache: 'no-store', signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) }).then(
    ({ status, redirected }) => status < 500 && !redirected,
    () => false,
  );
