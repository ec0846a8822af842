import { expect, onTestFinished, test } from 'vitest';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { simulations } from '../simulations';
import { answerPlayback } from './requests';

const files = {
  'lab.yaml': `id: tiny
format: 10
title: T
world: after-practice-pair
machines: [node1]
tolerated: all
goals: [{id: g, text: G, succeeds: node1# true}]
promises: [{id: power, served: web, under: [power-off]}]`,
  'en.md': 'a',
  'solution.sh': 'node1# true\n',
};

test('the first trial plays before its promise is judged, and the finale goes on from there', {
  timeout: 900_000,
}, async () => {
  const store = memoryStore();
  const labs = labCatalogue([], async () => ({}));
  const engine = new Engine({
    factory: simulations,
    labs,
    store,
    wallClock: realWallClock(),
    world: 'bare',
    seed: () => 1,
    emit: () => {},
  });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  await new ImportedLabs(engine, store).add({ files });

  const { labSession } = engine;
  const judgedWhenShown: number[] = [];
  await labSession.exam(engine.world, async (done) => {
    if (!labSession.playback && (await answerPlayback(engine, ['firstTrial']))) judgedWhenShown.push(done);
  });
  expect(judgedWhenShown).toEqual([0]);
  expect(labSession.playback?.view.title?.en).toBe('node1 loses power');
  expect(labSession.playback?.view.result).toBeUndefined();

  await answerPlayback(engine, ['seek', 1_000]);
  await answerPlayback(engine, ['finale']);
  expect(labSession.playback?.view).toMatchObject({ trial: 'power', track: { position: 1_000 } });
  expect(await answerPlayback(engine, ['endFirstTrial'])).toBe(false);
});
