# Shares of folded stacks by component. A sample counts for its innermost frame that tells one: so the kernel, the allocator
# and JSON count for whoever called them.

function of_shop(frame) {
    if (frame ~ /bcrypt|blowfish/) return "bcrypt"
    if (frame ~ /^<?(tokio_postgres|postgres_[a-z]+|deadpool[a-z_]*|database)::/) return "client of PostgreSQL"
    if (frame ~ /^<?(lapin|amq_protocol[a-z_]*|messaging)::/) return "messages"
    if (frame ~ /^<?(users|products|cart|orders|payments|analytics)::/) return "services"
    if (frame ~ /^<?(async_graphql[a-z_]*|gateway)::/) return "GraphQL"
    if (frame ~ /^<?(hyper[a-z_]*|axum[a-z_]*|tower[a-z_]*|[a-z_]*tungstenite|service)::/) return "HTTP"
}

function of_database(frame) {
    if (frame ~ /^(XLog|WalWriterMain|CommitTransaction)/) return "WAL and commits"
    if (frame ~ /^(GetCachedPlan|pg_parse_query|pg_analyze|standard_ExecutorStart|standard_ExecutorEnd)/) return "setting SQL up"
    if (frame ~ /^(standard_ExecutorRun|standard_ExecutorFinish|PortalRun)/) return "running SQL"
    if (frame ~ /^(secure_read|secure_write)/) return "sockets"
}

function component(frames, depth,    found) {
    if (frames[1] != "shop" && frames[1] != "database") return frames[1]
    for (; depth > 1 && !found; depth--) found = frames[1] == "shop" ? of_shop(frames[depth]) : of_database(frames[depth])
    return frames[1] ": " (found ? found : "the rest")
}

{
    depth = split($0, frames, ";")
    samples[component(frames, depth)] += $NF
    all += $NF
}

END {
    for (name in samples) printf "%-30s %5.1f %% of %d samples\n", name, 100 * samples[name] / all, all
}
