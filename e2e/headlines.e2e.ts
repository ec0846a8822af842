import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const AGENT = '/usr/lib/ocf/resource.d/local/stock';
const LIAR = `printf '#!/bin/sh\\n[ "$1" = meta-data ] && cat /usr/share/stockd/meta-data.xml\\nexit 0\\n' > ${AGENT}`;

const WORDS = {
  en: {
    lost: '3 confirmed orders are lost',
    online: '2 nodes are online, and all resources are started',
    delay: /^node2 must wait 5\ss before it may fence node1$/,
    unconfigured: 'The lab’s service is not configured',
    silent: 'Nothing answers at 192.168.90.200:8080',
    started: 'Pacemaker says Started, but nothing answers at 192.168.90.200:8080',
  },
  ko: {
    lost: '확정된 주문 3건이 유실되었습니다',
    online: '노드 2대가 온라인이고 리소스가 모두 시작되었습니다',
    delay: /^node2는 5초 동안 기다려야 node1을 펜싱할 수 있습니다$/,
    unconfigured: '실습의 서비스가 구성되어 있지 않습니다',
    silent: '192.168.90.200:8080에서 응답이 없습니다',
    started: 'Pacemaker는 Started라고 하지만 192.168.90.200:8080에서 응답이 없습니다',
  },
};

const sentenceOn = (page: Page) => page.locator('.topology-head strong');

for (const language of ['en', 'ko'] as const) {
  const words = WORDS[language];

  async function openLab(page: Page, lab: string) {
    const student = new Student(page);
    await student.open(language, { lab });
    await student.focusTerminal('node1');
    return (line: string) => student.type(line, 'node1');
  }

  test(`lost orders are counted as the files show them (${language})`, async ({ page }) => {
    const type = await openLab(page, 'torn-disk');
    await type('rm -f /srv/orders/*; tar -xf /root/backup.tar -C /srv/orders; sync');
    await expect(sentenceOn(page)).not.toHaveText(words.lost);

    await type('lab answer gone 1004');
    await expect(sentenceOn(page)).toHaveText(words.lost);
    await page.screenshot({ path: test.info().outputPath('orders.png') });
  });

  test(`a fence race has no winner before it is won (${language})`, async ({ page }) => {
    const type = await openLab(page, 'fence-race');
    for (const line of readFileSync('labs/fence-race/solution.sh', 'utf8').match(/(?<=^node1# ).*/gm) ?? [])
      await type(line);
    await type('sleep 10');
    await expect(sentenceOn(page)).toHaveText(words.online);

    await type('iptables -I INPUT -s node2.example.com -j DROP; iptables -I OUTPUT -d node2.example.com -j DROP');
    // The sentence stands for about a second, which a retrying assertion could miss.
    await page.waitForFunction(
      (pattern) => new RegExp(pattern).test(document.querySelector('.topology-head strong')?.textContent ?? ''),
      words.delay.source,
      { timeout: 60_000 },
    );
    await page.screenshot({ path: test.info().outputPath('race.png') });

    await type('iptables -F; sleep 90; pcs resource delete web');
    await expect(sentenceOn(page)).toHaveText(words.unconfigured);
  });

  test(`an agent that starts nothing is not taken at its word (${language})`, async ({ page }) => {
    const type = await openLab(page, 'own-agent');
    await type(`${LIAR}; scp -p ${AGENT} node2:${AGENT}`);
    await type('pcs resource create stock ocf:local:stock --group shop --wait');
    await expect(sentenceOn(page)).toHaveText(words.started);
    await page.screenshot({ path: test.info().outputPath('started.png') });

    await type('pcs resource delete stock');
    await expect(sentenceOn(page)).toHaveText(words.silent);
    await expect(page.locator('.person')).toHaveClass(/is-down/);
  });
}
