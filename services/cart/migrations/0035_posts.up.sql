-- Blog posts. Unlike pages they keep no earlier versions, because no order refers to them.
CREATE TABLE posts (
    id           uuid        PRIMARY KEY,
    blog         text        NOT NULL,
    slug         text        NOT NULL,
    title        text        NOT NULL,
    author       text,
    excerpt      text,
    summary      text        NOT NULL,
    image_url    text,
    markdown     text        NOT NULL,
    html         text        NOT NULL,
    published    boolean     NOT NULL,
    published_at timestamptz NOT NULL,
    revision     integer     NOT NULL DEFAULT 1,
    updated_at   timestamptz NOT NULL DEFAULT now(),
    UNIQUE (blog, slug)
);
CREATE INDEX posts_by_date ON posts (published_at, id);
