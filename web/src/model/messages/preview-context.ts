import { createContext } from 'react';

/** True around the messages of a group that the user reads without having joined it. */
export const PreviewContext = createContext(false);
