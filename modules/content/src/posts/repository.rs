//! SQL for blog posts.

use cart_client::posts::{Post, PostFilter, PostKey, SavePost};
use database::{Command, Connection, Row, Transaction};
use service::{Caller, Error, PageQuery, Permission};
use uuid::Uuid;

use crate::translations::model::post_id;
use crate::translations::repository::all_tags;

macro_rules! columns {
    () => {
        "id, blog, slug, title, author, excerpt, coalesce(excerpt, summary) AS summary, image_url, published, published_at,
         revision, updated_at"
    };
}

database::statements! {
    LIST_POSTS = concat!("SELECT ", columns!(), ",
            CASE WHEN $1 THEN markdown ELSE '' END AS markdown, CASE WHEN $1 THEN html ELSE '' END AS html
        FROM posts
        WHERE ($2::text IS NULL OR blog = $2) AND ($3::text IS NULL OR slug = $3) AND ($4 OR published AND published_at <= now())
          AND (published_at, id) < (coalesce($5::timestamptz, 'infinity'), $6::uuid)
        ORDER BY published_at DESC, id DESC LIMIT $7");
    SAVE_POST: NamedSql = concat!("INSERT INTO posts AS stored
            (id, blog, slug, title, author, excerpt, image_url, summary, markdown, html, published, published_at)
        SELECT $id, $blog, $slug, $title, $author, $excerpt, $image_url, $summary, $markdown, $html, $published,
            coalesce($published_at, now())
        WHERE $expected_revision::integer IS NULL OR EXISTS (SELECT FROM posts WHERE blog = $blog AND slug = $slug)
        ON CONFLICT (blog, slug) DO UPDATE SET title = $title, author = $author, excerpt = $excerpt,
            image_url = $image_url, summary = $summary, markdown = $markdown, html = $html, published = $published,
            revision = stored.revision + 1, updated_at = now(),
            published_at = coalesce($published_at, CASE WHEN stored.published THEN stored.published_at END, now())
        WHERE stored.revision = $expected_revision
        RETURNING markdown, html, ", columns!());
    DELETE_POST = "WITH texts AS (DELETE FROM translations WHERE language = ANY($2) AND id = $3)
        DELETE FROM posts WHERE id = $1 RETURNING '/blogs/' || blog || '/' || slug";
}

/// Reads a page of the posts that the caller may see, newest first.
pub async fn list(db: &Connection, caller: &Caller, filter: &PostFilter, page: &PageQuery) -> Result<Vec<Post>, Error> {
    let (date, id) = page.after::<PostKey>()?.unzip();
    let (with_content, sees_all, rows) =
        (filter.with_content == Some(true), caller.can(Permission::SettingsRead), page.rows()?);
    let found =
        db.query(LIST_POSTS, &[&with_content, &filter.blog, &filter.slug, &sees_all, &date, &id, &rows]).await?;
    Ok(found.iter().map(post).collect())
}

/// Stores a post; `None` if its revision is not the expected one.
pub async fn save(tx: &Transaction, input: &SavePost, html: &str, summary: &str) -> Result<Option<Post>, Error> {
    let [author, excerpt, image] = [&input.author, &input.excerpt, &input.image_url]
        .map(|text| text.as_deref().map(str::trim).filter(|text| !domain::rules::is_blank(text)));
    let save = Command::named(SAVE_POST)
        .set("id", Uuid::now_v7())
        .set("blog", &input.blog)
        .set("slug", &input.slug)
        .set("title", input.title.trim())
        .set("author", author)
        .set("excerpt", excerpt)
        .set("image_url", image)
        .set("summary", summary)
        .set("markdown", &input.markdown)
        .set("html", html)
        .set("published", input.published)
        .set("published_at", input.published_at)
        .set("expected_revision", input.expected_revision);
    Ok(tx.run(&save).await?.first().map(post))
}

/// Deletes a post with its translations. Returns its path if it existed.
pub async fn delete(tx: &Transaction, id: Uuid) -> Result<Option<String>, Error> {
    Ok(tx.query_opt(DELETE_POST, &[&id, &all_tags(), &post_id(id)]).await?.map(|row| row.get(0)))
}

fn post(row: &Row) -> Post {
    Post {
        id: row.get("id"),
        blog: row.get("blog"),
        slug: row.get("slug"),
        title: row.get("title"),
        author: row.get("author"),
        excerpt: row.get("excerpt"),
        summary: row.get("summary"),
        image_url: row.get("image_url"),
        markdown: row.get("markdown"),
        html: row.get("html"),
        published: row.get("published"),
        published_at: row.get("published_at"),
        revision: row.get("revision"),
        updated_at: row.get("updated_at"),
    }
}
