using Blockchain.Infrastructure.Http;
using Refit;

namespace Blockchain.Hosting.Http;

/// <summary>The operator's routes that the web UI calls during a class.</summary>
public interface IClassAdmin : IDisposable
{
    [Post(ClassRoutes.Plan)]
    Task<ClassRoster> RenewAsync([Body] ClassPlan plan, CancellationToken cancellationToken);

    [Post(AdminRoutes.Suspension)]
    Task SetSuspendedAsync(int account, bool suspended, CancellationToken cancellationToken);

    [Post(AdminRoutes.Admission)]
    Task SetAdmissionAsync(bool open, CancellationToken cancellationToken);
}
