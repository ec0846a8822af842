import { expect, test } from '@playwright/test';
import { Student } from './student';

const labels = {
  en: {
    exam: 'Test my cluster',
    done: 'The link from node1 to node2 was cut.',
    headline: /^web is not running/,
    end: 'moment of failure',
    typeForMe: 'Type it for me',
    debug: 'Debug this copy',
    back: 'Back to my cluster',
  },
  ko: {
    exam: '내 클러스터 테스트',
    done: 'node1에서 node2까지의 링크를 끊었습니다.',
    headline: /^web 리소스가 실행되고 있지/,
    end: '실패한 순간',
    typeForMe: '대신 입력',
    debug: '이 복사본 디버그',
    back: '내 클러스터로 돌아가기',
  },
};

const device = (node: string) =>
  `pcs stonith create kill-${node} fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=${node}.example.com:${node}`;

for (const language of ['en', 'ko'] as const) {
  test(`a failed test opens with its cause, says what happened, and its replay ends on the failure (${language})`, async ({
    page,
  }) => {
    const words = labels[language];
    await page.setViewportSize({ width: 1366, height: 768 });
    const student = new Student(page);
    await student.open(language, { lab: 'fence-race' });
    await student.focusTerminal('node1');
    await student.type(`${device('node1')} pcmk_delay_base=5s; ${device('node2')}`, 'node1');
    // The goals are about fencing, so only the exam notices that the survivor can't run the service.
    await student.type('pcs constraint location web avoids node1.example.com', 'node1');
    await student.type('pcs property set stonith-enabled=true; crm_resource --wait', 'node1');
    await student.waitForGoals();
    await page.getByRole('button', { name: words.exam }).click();
    await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', 'failed', { timeout: 120_000 });

    await expect(page.locator('.playback-bar')).toBeHidden();

    const cause = page.locator('[data-test-cause="found"]');
    await expect(cause).toBeVisible({ timeout: 120_000 });
    await expect(cause.getByRole('article')).toContainText('web');
    await expect(cause.getByRole('article')).toBeInViewport({ ratio: 1 });
    const tile = page.locator('.tile[data-state="failed"]').first();
    const failure = page.locator('.trial').first();
    await expect(failure).toBeHidden();
    await page.screenshot({ path: test.info().outputPath('cause.png') });
    await tile.click();
    await expect(failure.locator('.trial-title')).toHaveText(words.headline);
    await expect(failure).toContainText(words.done);
    await expect(page.locator('.tile[data-state="passed"]')).toHaveCount(1);
    for (const summary of await failure.locator('summary').all()) await summary.click();
    await expect(failure.locator('pre')).toContainText('Cluster name: duo');
    await expect(page.locator('.playback-bar')).toContainText(words.end, { timeout: 60_000 });
    await expect(page.locator('.downtime-counter')).toHaveCount(0);

    await test.step('a repair can be tried in the copy, and leaves the own cluster as it was', async () => {
      await page.getByRole('button', { name: words.debug }).click();
      await expect(page.locator('.copy-terminal[data-machine="node1"]')).toContainText('[root@node1 ~]#');
      await page.keyboard.insertText('pcs constraint remove location-web-node1.example.com--INFINITY');
      await page.keyboard.press('Enter');
      await expect(page.locator('.downtime-counter')).toHaveAttribute('data-down', 'false');
      await expect(page.locator('.playback-bar')).toHaveAttribute('data-failed', 'false');
      await page.getByTitle(/node1# pcs constraint remove.*Ctrl/).click();
      await expect(page.locator('.downtime-counter')).toHaveAttribute('data-down', 'true');
      await student.showWholeText();
      await page.getByRole('button', { name: words.typeForMe }).first().click();
      await expect(page.locator('.copy-terminal[data-machine="node1"]')).toContainText('# fence_virsh');
      await page.getByRole('button', { name: words.back }).click();
      await student.focusTerminal('node1');
      expect(await student.type('pcs constraint', 'node1')).toContain('-INFINITY');
    });

    await test.step('a replay after a repair and a reload no longer claims the old failure', async () => {
      await student.type('pcs constraint remove location-web-node1.example.com--INFINITY', 'node1');
      await expect(page.locator('.status-line')).toContainText(/저장됨|Saved/);
      await page.reload();
      await tile.click();
      await expect(page.locator('.playback-bar')).toContainText(/at the end|\(끝\)/, { timeout: 60_000 });
      await expect(page.locator('.playback-bar')).toHaveAttribute('data-failed', 'false');
    });
  });
}
