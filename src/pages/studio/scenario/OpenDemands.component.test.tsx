import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { OpenDemands } from './OpenDemands';

const DELAY = { key: 'delay', text: { ko: '지연', en: 'It waits' }, isTaken: false, toggle() {} };

test.each([[[DELAY]], [[]]])(
  'with the offers %j, it says what goes ungraded, and what may still be needed',
  (offers) => {
    render(<OpenDemands offers={offers} />);

    expect(screen.queryByText(/listed neither here nor in the test/)).not.toBeNull();
    expect(screen.queryByText(/the trials may still need it/) !== null).toBe(offers.length > 0);
  },
);
