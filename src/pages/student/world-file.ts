const PATTERN: string | undefined = import.meta.env.WORLD_FILE;
const CHAPTER_WORLDS = new Map<string, string>(import.meta.env.CHAPTER_WORLDS);

/** The URL of a start world, or of a lab's `preview/ID`. Only the built site has these files. */
export const worldFile = (name: string): string | undefined => PATTERN?.replace('*', name.replace('/', '-'));

/** The name of a chapter's start world, if the site has a file for it. */
export const chapterWorld = (chapter: string): string | undefined => CHAPTER_WORLDS.get(chapter);
