import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { asTranslated } from '../../../../text/translated';
import type { TestTile } from '../../../../views/tiles/tile-view';
import { TestTiles } from './TestTiles';

const TILES = ['cut', 'split'].map(
  (id): TestTile => ({ id, name: asTranslated(id), picture: 'link', state: 'failed', failures: [], trials: [id] }),
);

function Column({ hasCard }: { hasCard: boolean }) {
  return (
    <main>
      {hasCard && <TestTiles tiles={TILES} isCompact />}
      <section>{!hasCard && <TestTiles tiles={TILES} />}</section>
    </main>
  );
}

test('a tile keeps the focus when a card makes the grid compact', () => {
  const { rerender } = render(<Column hasCard={false} />);
  screen.getByRole('button', { name: /^split/ }).focus();

  rerender(<Column hasCard />);
  expect(screen.getByRole('button', { name: /^split/ })).toHaveFocus();
});

test('a card takes the focus from nothing else', () => {
  const { rerender } = render(<Column hasCard={false} />);

  rerender(<Column hasCard />);
  expect(document.body).toHaveFocus();
});
