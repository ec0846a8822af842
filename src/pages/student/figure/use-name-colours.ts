import { type RefObject, useEffect, useState } from 'react';
import { colourNames, type Sides } from './name-colours';
import { proseBeside } from './prose-beside';

const NO_SIDES: Sides = new Map();

/** They are read from the drawing itself, so the text can't claim a colour that isn't there. */
function useDrawnSides(ref: RefObject<HTMLElement | null>): Sides {
  const [sides, setSides] = useState(NO_SIDES);

  useEffect(() => {
    const figure = ref.current;
    if (!figure) return;

    const observer = new MutationObserver(() => {
      const machines = [...figure.querySelectorAll<HTMLElement>('[data-machine][data-side]')];
      const drawn = new Map(machines.map(({ dataset: { machine = '', side = '' } }) => [machine, side]));

      setSides((known) => (String([...known]) === String([...drawn]) ? known : drawn));
    });
    observer.observe(figure, { subtree: true, childList: true, attributeFilter: ['data-side'] });

    return () => observer.disconnect();
  }, [ref]);

  return sides;
}

/** Colours a text, and again whenever it changes. Returns a function that ends that and takes the colours away. */
function keepColoured(text: Element, sides: Sides, alongWith: () => Element[]): () => void {
  const colour = () => colourNames([text, ...alongWith()], sides);
  let uncolour = colour();

  const observer = new MutationObserver(() => {
    uncolour();
    uncolour = colour();
  });
  observer.observe(text, { subtree: true, childList: true, characterData: true });

  return () => {
    observer.disconnect();
    uncolour();
  };
}

/** While a figure gives a node a colour, its name has that colour in the story, the knob, the caption and the prose. */
export function useNameColours(ref: RefObject<HTMLElement | null>): void {
  const sides = useDrawnSides(ref);

  useEffect(() => {
    const figure = ref.current;
    const parent = figure?.parentElement;
    if (!parent || sides.size === 0 || !('highlights' in CSS)) return;

    const around = [...parent.children].filter((child) => child !== figure);
    const texts = [...around, ...figure.querySelectorAll('[data-knob] > span')];

    // The caption changes with each setting, but the story only with the language, as the prose does.
    const [story] = texts;
    const stops = texts.map((text) => keepColoured(text, sides, () => (text === story ? proseBeside(parent) : [])));

    return () => {
      for (const stop of stops) stop();
    };
  }, [ref, sides]);
}
