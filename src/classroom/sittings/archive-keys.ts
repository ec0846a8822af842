/** A backup has each sitting, and the changes to exams, as entries. Only a class server reads their texts. */

export const archiveKey = (name: string): string => `exams/${name}`;

export const isArchiveKey = (key: string): boolean => key.startsWith(archiveKey(''));
