import type { Browser, CDPSession, Page } from '@playwright/test';

interface HeapUsage {
  readonly usedSize: number;
  /** The DOM. */
  readonly embedderHeapUsedSize?: number;
  /** Array buffers and the sources of scripts. */
  readonly backingStorageSize?: number;
}

/** Playwright has no session for a worker, so its messages are passed through the browser's. */
async function ask<Result>(devtools: CDPSession, sessionId: string, method: string): Promise<Result> {
  const answer = new Promise<Result>((resolve) => {
    const receive = ({ message }: { message: string }) => {
      const { id, result } = JSON.parse(message);
      // Events have no id.
      if (id === undefined) return;

      devtools.off('Target.receivedMessageFromTarget', receive);
      resolve(result);
    };
    devtools.on('Target.receivedMessageFromTarget', receive);
  });
  await devtools.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) });

  return answer;
}

/** Collects the garbage of the page and its workers, and returns the megabytes that they still hold. */
export async function collectGarbage(browser: Browser, page: Page): Promise<number> {
  const devtools = await browser.newBrowserCDPSession();
  const { targetInfos } = await devtools.send('Target.getTargets');
  const targets = targetInfos.filter(({ type }) => type === 'page' || type === 'worker');
  if (targets.length <= page.workers().length) throw new Error('the browser did not list every worker');

  let bytes = 0;
  for (const { targetId } of targets) {
    const { sessionId } = await devtools.send('Target.attachToTarget', { targetId });
    await ask(devtools, sessionId, 'HeapProfiler.collectGarbage');

    const usage = await ask<HeapUsage>(devtools, sessionId, 'Runtime.getHeapUsage');
    bytes += usage.usedSize + (usage.embedderHeapUsedSize ?? 0) + (usage.backingStorageSize ?? 0);
  }

  await devtools.detach();
  return bytes / 1e6;
}
