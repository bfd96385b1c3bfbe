const BASIC_TAG = /<\/?(?:a|b|br|div|em|h[2-6]|i|li|ol|p|strong|table|tbody|td|th|thead|tr|ul)>|<a href="(?:https?:\/\/|mailto:|tel:|\/)[^"<>]*"(?: title="Video")?(?: rel="[a-z ]*")?>|<img src="\/pictures\/[\w.]+" alt="[^"<>]*">/g

/** Whether unsanitised HTML is safe to render: each `<` starts a plain link, an upload, or a formatting tag without attributes. */
export const isBasicHtml = (html: string) => !html.replace(BASIC_TAG, '').includes('<')
