import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 120_000 };
const OPEN = 'firewall-cmd --permanent --add-port=7788/tcp; firewall-cmd --reload';
const DISCONNECT = 'drbdadm disconnect r0';
const DISCARD = 'drbdadm connect --discard-my-data r0';
const ORDERS = 'ls /var/www/html/orders';

test('a student goes back from a lost order, and then watches their cluster fail the test', async ({ page }, info) => {
  test.slow();
  const student = new Student(page);
  const column = new LabColumn(page);
  const card = column.pane.locator('[data-card]').first();
  const goBack = card.getByRole('button', { name: 'Go back to before this line' });
  const guard = column.goal('orders');

  const run = async (machine: string, line: string) => {
    await student.focusTerminal(machine);
    return student.type(line, machine);
  };
  const askForCause = async () => {
    await column.runTest('failed');
    await column.findCause();
  };

  await student.open('en', { lab: 'drbd-split-brain' });
  await run('host', 'lab answer predict 1');
  await student.showWholeText();
  await run('node1', 'pcs node standby --wait; pcs node unstandby --wait');
  await run('node2', `echo '1 lamp for Park' > /var/www/html/orders/1004; ${OPEN}`);
  await run('node1', `${OPEN}; sleep 20`);
  await expect(column.goal('split')).toHaveAttribute('data-verdict', 'met', SLOW);

  await test.step('the card and the goal name the line that discarded the wrong copy', async () => {
    // Of a list of commands, the goal quotes all and the card only one.
    await run('node1', DISCONNECT);
    await run('node1', DISCARD);
    await run('node2', 'drbdadm connect r0');
    await run('node2', 'sleep 20; touch /root/later');
    await expect(guard.locator('.goal-undone')).toContainText(DISCARD, SLOW);

    await askForCause();
    await expect(goBack).toBeVisible(SLOW);
    await expect(card.locator('[data-student-line]')).toHaveText([`node1# ${DISCARD}`]);
    await page.screenshot({ path: info.outputPath('lost.png') });
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  await test.step('one click goes back, and Undo returns to the later work', async () => {
    await goBack.click();
    await expect(page.getByText(/Undo returns to your later work/)).toBeVisible();
    await expect(guard).toHaveAttribute('data-verdict', 'met', SLOW);
    await page.screenshot({ path: info.outputPath('back.png') });

    await page.getByRole('button', { name: 'Undo', exact: true }).click();
    await expect(guard).toHaveAttribute('data-verdict', 'unmet', SLOW);

    await askForCause();
    await goBack.click(SLOW);
    await expect(guard).toHaveAttribute('data-verdict', 'met', SLOW);
    expect(await run('node2', 'ls /root/later')).toContain('No such file');
  });

  await test.step('the other copy still has the orders', async () => {
    await run('node2', 'pcs node standby --wait; pcs node unstandby --wait');
    await run('node2', `${DISCONNECT}; ${DISCARD}`);
    expect(await run('node1', `${DISCONNECT}; drbdadm connect r0; sleep 10; ${ORDERS}`)).toContain('1002');
    await run('node1', "echo '1 lamp for Park' > /var/www/html/orders/1004");
  });

  await test.step('the card of a failed trial plays it', async () => {
    const handlers =
      'handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }';
    for (const node of ['node1', 'node2'])
      await run(
        node,
        `sed -i '/^resource/a\\  net { fencing resource-only; } ${handlers}' /etc/drbd.d/r0.res; drbdadm adjust r0`,
      );
    await run('node1', 'pcs stonith update fence password=wrong');
    await student.waitForGoals();
    await column.runTest('failed');

    const playback = page.locator('.playback-bar');
    await expect(playback).toBeHidden();

    await card.getByRole('button', { name: 'Watch my cluster fail' }).click({ timeout: 240_000 });
    await expect(playback).toContainText('moment of failure', SLOW);
    await page.screenshot({ path: info.outputPath('watch.png') });
  });
});
