import { render, screen } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { risksOf } from '../../../drills/risks';
import type { CautionReport } from '../../../explain/changes/report';
import { engine } from '../../shared/state/engine';
import { useSettings } from '../../shared/state/settings';
import { Cautions } from './Cautions';

vi.mock('../../shared/state/engine');

function answerWith(...cautions: CautionReport['cautions']) {
  const ask = vi.fn().mockResolvedValue({ cautions, solutionCautions: [] });
  vi.mocked(engine, { partial: true }).mockReturnValue({ ask });
}

const caution = (id: 'sparePort' | 'fencingDisabled') => ({ id, command: 'node1# true', text: { en: id, ko: id } });

beforeEach(() => useSettings.setState({ language: 'en' }));

test('work without a caution says so', async () => {
  answerWith();
  render(<Cautions startsAtOnce />);

  expect(await screen.findByText(/None of your commands/)).toBeInTheDocument();
});

test("a drill's risky commands join the cautions, and those that its repair needed say so", async () => {
  answerWith({ ...caution('fencingDisabled'), isNeeded: true }, caution('sparePort'));
  render(<Cautions startsAtOnce risks={risksOf([{ machine: 'node1', command: 'reboot' }], [])} />);

  expect(await screen.findByText('Cautions for real machines (3)')).toBeVisible();
  expect(screen.getByText('sparePort')).toBeInTheDocument();
  expect(screen.getByText('fencingDisabled This repair needed it.')).toBeInTheDocument();
});
