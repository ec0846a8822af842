export function publish(unfinished: string, path: string): Promise<void>;
